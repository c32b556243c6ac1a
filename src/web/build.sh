#!/usr/bin/env bash
# Builds the engine as WebAssembly. It needs `rustup target add wasm32-unknown-unknown`.
#   src/web/build.sh folkmoot.html    writes the whole workbench as this file
#   src/web/build.sh                  prints the path of the module, for FOLKMOOT_WEB_ENGINE
set -euo pipefail
page=${1:-}
case $page in "" | /*) ;; *) page=$PWD/$page ;; esac
cd "$(dirname "$0")/../.."

target=wasm32-unknown-unknown
if [ ! -d "$(rustc --print target-libdir --target $target)" ]; then
  echo "error: this Rust toolchain has no target $target; run \`rustup target add $target\`" >&2
  exit 2
fi
# Otherwise the linker leaves five bytes for every index and address in the code.
cargo rustc --locked --package folkmoot-web --profile web --target $target --target-dir target/web -- -C link-arg=--compress-relocations >&2
gzip -9 -n <target/web/$target/web/folkmoot_web.wasm >target/web/engine.new
# An unchanged module keeps its time, so that the program is not built again.
cmp -s target/web/engine.new target/web/engine.wasm.gz || cp target/web/engine.new target/web/engine.wasm.gz

engine=$PWD/target/web/engine.wasm.gz
if [ -z "$page" ]; then
  echo "$engine"
  exit
fi

# This is the program of `cargo run`. It only copies the module into the page, so its build must not see the variable.
cargo build --locked >&2
FOLKMOOT_WEB_ENGINE=$engine "${CARGO_TARGET_DIR:-target}/debug/folkmoot" serve --out "$page" "${@:2}"
