{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"priorityClassName": "high", "containers": [{"name": "app", "image": "web:1"}]}}
