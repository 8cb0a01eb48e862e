#!/usr/bin/env bash
# Rules that get no request, redirects that never end, and refusals on ports without HTTP.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
file="$work/routes.yaml"
lacks() { ! grep -qF -- "$1" "$work/out" || fail "found \"$1\" in: $(head -c 600 "$work/out")"; }
# object GROUP KIND NAME SPEC
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}\n' "$@"; }
route() { status 0 "$NETSPLIT" mesh route "$file" "$@"; }
# warns COUNT CODE
warns() {
  status "$(($1 > 0))" "$NETSPLIT" mesh analyze "$file"
  [ "$(grep -cF "warning [$2]" "$work/out")" = "$1" ] || fail "line ${BASH_LINENO[0]}: expected $1 of $2: $(head -c 900 "$work/out")"
}
# istio NAME RULES ...: VirtualServices at one gateway
istio() {
  object networking.istio.io/v1 Gateway edge "selector: {istio: ingressgateway}, servers: [
    {hosts: ['*'], port: {name: a, number: 80, protocol: HTTP}},
    {hosts: ['*'], port: {name: b, number: 443, protocol: HTTPS}, tls: {mode: SIMPLE, credentialName: c}}]"
  while (($#)); do
    object networking.istio.io/v1 VirtualService "$1" "hosts: [shop.example], gateways: [edge], http: [$2]"
    shift 2
  done
} >"$file"
# gateway_api PARENT RULES [HOSTS]
gateway_api() {
  object gateway.networking.k8s.io/v1 Gateway edge "gatewayClassName: istio, listeners: [{name: plain, port: 80, protocol: HTTP},
    {name: tls, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: c}]}}]"
  object gateway.networking.k8s.io/v1 HTTPRoute a "parentRefs: [{name: $1}], hostnames: [${3-shop.example}], rules: [$2]"
} >"$file"
serve() { echo "{match: [{$1}], route: [{destination: {host: web}}]}"; }
redirect() { echo "{matches: [{$1}], filters: [{type: RequestRedirect, requestRedirect: {$2}}]}"; }
wide=$(serve 'uri: {prefix: /team}') narrow=$(serve 'uri: {prefix: /teams}') all=$(serve 'uri: {prefix: /}')

# Names do not decide the order of VirtualServices. Their ages do.
istio a "$wide" b "$narrow"; warns 1 unreachable-rule
says out "default/a, spec.http[0] takes all requests of this rule, if it is created first"
istio b "$wide" a "$narrow"; warns 1 unreachable-rule
old="creationTimestamp: '2020-01-01T00:00:00Z'"
istio "b, $old" "$wide" a "$narrow"; warns 1 unreachable-rule
says out "since it is older"
istio a "$wide" "b, $old" "$narrow"; warns 0 unreachable-rule
istio a "$narrow, $wide"; warns 0 unreachable-rule
istio a "$all" b "$narrow"; warns 0 unreachable-rule
istio a "$all" b "$all"; warns 1 unreachable-rule
istio a "$wide" b "$(serve 'uri: {prefix: /teams}}, {uri: {prefix: /groups}')"; warns 0 unreachable-rule
says out "[unreachable-rule]"
istio a "$(serve 'uri: {prefix: /team}, port: 80')" b "$narrow"; warns 0 unreachable-rule

istio a "$wide, $(serve "uri: {regex: '^/teams/[0-9]+'}")"; warns 1 IST0130
istio a "$(serve "uri: {regex: '/te[a-z]m.*'}"), $narrow"; warns 1 IST0130
for pattern in '/team?' '/teams|/groups' '(?i)/teams'; do
  istio a "$wide, $(serve "uri: {regex: '$pattern'}")"; warns 0 IST0130
done
for pattern in '/teams' '/teams|/a.*' '/teams\.*'; do
  istio a "$(serve "uri: {regex: '$pattern'}"), $narrow"; warns 0 IST0130
done
for match in "uri: {exact: '/a?b=c'}" 'method: {exact: get}' 'gateways: [mesh]'; do
  istio a "$(serve "$match"), $all"; warns 1 unreachable-rule
done

gateway_api edge "$(redirect '' 'scheme: https')"; warns 1 redirect-loop
says out sectionName
route --port 443
says out "redirect  to https://shop.example/"
says out "for ever"
route --port 80 --format json
grep -q '"redirect_loop": *true' "$work/out" || fail "no loop in the JSON"
gateway_api 'edge, sectionName: plain' "$(redirect '' 'scheme: https')"; warns 0 redirect-loop
route --port 80 --path '/a?b'
says out "redirect  to https://shop.example/a?b"
lacks "for ever"
to() { echo "path: {type: ReplaceFullPath, replaceFullPath: $1}"; }
gateway_api edge "$(redirect 'path: {value: /a}' "$(to /b)"), $(redirect 'path: {value: /b}' "$(to /a)")"; warns 1 redirect-loop
gateway_api edge "$(redirect 'path: {value: /a}' 'path: {type: ReplacePrefixMatch, replacePrefixMatch: /a/v2}')"; warns 1 redirect-loop
gateway_api edge "$(redirect 'path: {type: Exact, value: /}' "$(to /a)")"; warns 0 redirect-loop
gateway_api edge "$(redirect 'method: POST' "$(to /a)")"; warns 0 redirect-loop
gateway_api edge "$(redirect '' 'hostname: www.example')" 'shop.example, www.example'; warns 1 redirect-loop
gateway_api edge "$(redirect '' 'hostname: www.example')" ''; warns 0 redirect-loop
gateway_api edge "$(redirect '' 'hostname: www.example.com')" ''; warns 0 redirect-loop
gateway_api edge "$(redirect '' 'port: 8443')"; warns 0 redirect-loop
istio a "{redirect: {scheme: https}}"; warns 1 redirect-loop
for match in 'port: 80' 'headers: {x-forwarded-proto: {exact: http}}' 'headers: {cf-visitor: {exact: http}}'; do
  istio a "{match: [{$match}], redirect: {scheme: https}}, $all"; warns 0 redirect-loop
done
istio a "$(serve 'headers: {x-forwarded-proto: {exact: https}}'), {redirect: {scheme: https}}"; warns 0 redirect-loop
istio a "{redirect: {authority: 'me:hunter2@a.example', uri: '/a?key=hunter2'}}"; route
lacks hunter2

# A run is not healthy with a loop, although its scenario does not keep the target.
tcp=tests/mesh/mistakes/tcp_denied.yaml
{ sed 's/name: tcp-pg/name: http/' $tcp; object networking.istio.io/v1 VirtualService a "hosts: [web], http: [{redirect: {uri: /private}}]"; } >"$file"
warns 1 redirect-loop
status 3 "$NETSPLIT" run "$file" --require healthy
says out "redirected for ever"
lacks /private

cp $tcp "$file"
route --host db --caller web
says out "status    none (the connection is reset)"
says out "reads no HTTP here"
route --host web --caller db --method POST
says out "status    403"
echo $'---\n{apiVersion: v1, kind: Namespace, metadata: {name: default, labels: {istio.io/dataplane-mode: ambient}}}' >>"$file"
route --host web --caller db
says out "status    none (the connection is reset)"
sed 's/replicas: 1/replicas: 0/' $tcp >"$file"
route --host db --caller web
lacks 503
{ sed '/security.istio.io/,$d' $tcp; object policy.linkerd.io/v1beta3 Server web "podSelector: {matchLabels: {app: web}}, port: http, proxyProtocol: opaque"; } >"$file"
route --host web --caller db
says out "status    none (the connection is reset)"
exit "$failures"
