#!/usr/bin/env bash
# Builds the engine as WebAssembly, and prints the path of the module. A program that is built with that path in FOLKMOOT_WEB_ENGINE
# puts the engine into every saved meeting, and can write the workbench as one file:
#   rustup target add wasm32-unknown-unknown
#   FOLKMOOT_WEB_ENGINE=$(src/web/build.sh) cargo install --path . --locked
set -euo pipefail
cd "$(dirname "$0")/../.."

target=wasm32-unknown-unknown
if [ ! -d "$(rustc --print target-libdir --target $target)" ]; then
  echo "error: this Rust toolchain has no target $target; run \`rustup target add $target\`" >&2
  exit 2
fi
cargo build --locked --package folkmoot-web --profile web --target $target --target-dir target/web >&2
gzip -9 -n <target/web/$target/web/folkmoot_web.wasm >target/web/engine.new
# An unchanged module keeps its time, so that the program is not built again.
cmp -s target/web/engine.new target/web/engine.wasm.gz || cp target/web/engine.new target/web/engine.wasm.gz
echo "$PWD/target/web/engine.wasm.gz"
