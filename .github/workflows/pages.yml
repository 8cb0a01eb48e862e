# In the repository's settings, choose "GitHub Actions" as the source of Pages.
name: Site
on:
  push: {branches: [main]}
  workflow_dispatch:
permissions: {contents: read}
concurrency: pages
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  address:  # Link previews need the whole address of their picture.
    runs-on: ubuntu-24.04
    permissions: {pages: read}
    outputs: {url: "${{ steps.pages.outputs.url }}"}
    steps:
    - id: pages
      env: {GH_TOKEN: "${{ github.token }}"}
      run: gh api "repos/$GITHUB_REPOSITORY/pages" --jq '"url=" + .html_url' >>"$GITHUB_OUTPUT"
  build:
    needs: address
    runs-on: ubuntu-24.04
    container: node:20-bookworm
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v7
      with: {persist-credentials: false}
    - uses: actions/cache@v6
      with: {path: ~/.cache, key: "site-${{ github.sha }}", restore-keys: site-}
    - run: web/play --build
      env: {NETSPLIT_SITE_URL: "${{ needs.address.outputs.url }}"}
    - uses: actions/upload-pages-artifact@v5
      with: {path: build/web}
  deploy:
    needs: [ci, build]
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment: {name: github-pages, url: "${{ steps.deploy.outputs.page_url }}"}
    steps:
    - id: deploy
      uses: actions/deploy-pages@v5
