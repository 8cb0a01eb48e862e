{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "files"}, "data": {"a": "hunter2"}}
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "app", "image": "web:1"}], "volumes": [{"name": "v", "configMap": {"name": "files", "items": [{"key": "a", "path": "a"}, {"key": "b", "path": "hunter2"}]}}]}}
