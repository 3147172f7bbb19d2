# An example for .github/workflows/: tests each change, deploys a tag v* to QA, and then to
# production. Give the environment `production` required reviewers, so that it waits for a person.
# It needs the variables IMAGE and REGISTRY_USER, the secret REGISTRY_PASSWORD, and in each
# environment the secret KUBECONFIG. Install the chart once by hand (docs/operate/install.md).
name: Test and deploy
on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
permissions:
  contents: read
env:
  IMAGE: ${{ vars.IMAGE }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      # Privileged, because some tests create network namespaces and small file systems. The image is
      # Debian 12 with micromamba, which installs the compilers and the tools of the tests.
      - run: >-
          docker run --init --privileged --user root --volume "$PWD:/checkout:ro"
          mambaorg/micromamba:debian12-slim
          sh -c 'cp -r /checkout /source && /source/.ci/run'

  image:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - env:
          LOGIN: ${{ vars.REGISTRY_USER }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          docker login "${IMAGE%%/*}" --username "$LOGIN" --password-stdin <<<"$PASSWORD"
          docker build --push --file deploy/container/Dockerfile --tag "$IMAGE:$GITHUB_REF_NAME" .

  qa:
    needs: image
    runs-on: ubuntu-latest
    environment: qa
    concurrency: qa
    steps: &deploy
      - uses: actions/checkout@v4
      - env:
          CREDENTIALS: ${{ secrets.KUBECONFIG }}
          KUBECONFIG: ${{ runner.temp }}/kubeconfig
        run: |
          echo "$CREDENTIALS" >"$KUBECONFIG"
          helm upgrade shop deploy/helm --reset-then-reuse-values --wait --timeout 20m \
            --set "image=$IMAGE:$GITHUB_REF_NAME"
          kubectl exec shop-0 -- resalehub verify

  production:
    needs: qa
    runs-on: ubuntu-latest
    environment: production
    concurrency: production
    steps: *deploy
