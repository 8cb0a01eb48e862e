apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec: &base
    replicas: 1
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec: &pod
        containers: [{name: app, image: "example/app:1", readinessProbe: {tcpSocket: {port: 80}}, lifecycle: {preStop: {sleep: {seconds: 5}}}}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: api}
  spec:
    <<: *base
    selector: {matchLabels: {app: api}}
    template:
      metadata: {labels: {app: api}}
      spec: *pod
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {type: LoadBalancer, selector: {app: api}, ports: [{port: 80}]}}
