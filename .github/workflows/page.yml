# Publishes the page that lets readers kill a host in their browser, and all lessons, with every change of the main branch.
name: page
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency:
  group: pages
jobs:
  publish:
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - id: pages
        uses: actions/configure-pages@v6
      - run: mvn -B -ntp -Prelease package -DskipTests -pl app -am "-Dpage.address=$ADDRESS"
        env:
          ADDRESS: ${{ steps.pages.outputs.base_url }}
      - run: |
          cp -r app/target/web site
          cp screenshots/web-page.png site/preview.png
          app/target/dist/bin/clusterarium sim lessons --javascript --out site/lessons-javascript
          app/target/dist/bin/clusterarium sim page --out site/index.html
          app/target/dist/bin/clusterarium sim page --javascript --out site/javascript.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
