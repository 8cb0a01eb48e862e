kind: Deployment
spec:
  replicas: 1 # one
  list:
  - a: {b: 1}
