// V8 options that save processor time in tests. Benchmarks do not take them.

/** To inline WebAssembly, V8 first counts each of its calls, which costs more than it gains. The option came with V8 13. */
export const withoutWasmInlining: readonly string[] =
  Number.parseInt(process.versions.v8, 10) >= 13 ? ['--no-wasm-inlining'] : [];
