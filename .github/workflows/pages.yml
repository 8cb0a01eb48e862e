# In the repository's settings, choose "GitHub Actions" as the source of Pages.
name: Site
on:
  push: {branches: [main]}
  workflow_dispatch:
permissions: {contents: read}
concurrency: pages
jobs:
  build:
    runs-on: ubuntu-24.04
    container: node:20-bookworm
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v4
      with: {persist-credentials: false}
    - uses: actions/cache@v4
      with: {path: ~/.cache, key: "site-${{ github.sha }}", restore-keys: site-}
    - run: web/play --build
    - uses: actions/upload-pages-artifact@v3
      with: {path: build/web}
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment: {name: github-pages, url: "${{ steps.deploy.outputs.page_url }}"}
    steps:
    - id: deploy
      uses: actions/deploy-pages@v4
