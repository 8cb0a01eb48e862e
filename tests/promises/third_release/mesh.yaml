apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: cart}
spec: {selector: {app: cart}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers: [{name: web, env: [{name: CART, value: "http://cart"}, {name: PASSWORD, value: hunter2}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart-v1}
spec: {replicas: 8, template: {metadata: {labels: {app: cart, version: v1}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cart-v2}
spec: {replicas: 10, template: {metadata: {labels: {app: cart, version: v2}}}}
---
apiVersion: networking.istio.io/v1
kind: Gateway
metadata: {name: edge}
spec:
  selector: {istio: ingressgateway}
  servers:
    - {hosts: [shop.example], port: {name: http, number: 80, protocol: HTTP}, tls: {httpsRedirect: true}}
    - {hosts: [shop.example], port: {name: https, number: 443, protocol: HTTPS}, tls: {mode: SIMPLE, credentialName: shop}}
---
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: shop}
spec:
  hosts: [shop.example]
  gateways: [edge]
  http:
    - route: [{destination: {host: web}}]
      timeout: 2s
      retries: {attempts: 2, retryOn: 5xx}
      headers: {request: {set: {Authorization: Bearer hunter2}}}
---
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata: {name: cart}
spec:
  hosts: [cart]
  http:
    - match: [{headers: {x-canary: {exact: "yes"}}, uri: {regex: "/items/[0-9]+"}}]
      route: [{destination: {host: cart, subset: v2}}]
      fault: {delay: {fixedDelay: 1s, percentage: {value: 0.5}}}
    - route:
        - {destination: {host: cart, subset: v1}, weight: 90}
        - {destination: {host: cart, subset: v2}, weight: 10}
      timeout: 3s
      retries: {attempts: 3, perTryTimeout: 1s, retryOn: gateway-error}
---
apiVersion: networking.istio.io/v1
kind: DestinationRule
metadata: {name: cart}
spec:
  host: cart
  trafficPolicy: {outlierDetection: {consecutive5xxErrors: 3}}
  subsets: [{name: v1, labels: {version: v1}}, {name: v2, labels: {version: v2}}]
---
apiVersion: networking.istio.io/v1
kind: DestinationRule
metadata: {name: web}
spec:
  host: web
  trafficPolicy: {loadBalancer: {localityLbSetting: {enabled: true}}}
---
apiVersion: security.istio.io/v1
kind: PeerAuthentication
metadata: {name: default}
spec: {mtls: {mode: STRICT}}
---
apiVersion: security.istio.io/v1
kind: AuthorizationPolicy
metadata: {name: cart}
spec:
  selector: {matchLabels: {app: cart}}
  rules: [{from: [{source: {principals: [cluster.local/ns/default/sa/web]}}], to: [{operation: {methods: [GET]}}]}]
