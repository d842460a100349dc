// V8 options that save processor time in tests. Benchmarks do not take them.

/** To inline WebAssembly, V8 first counts each of its calls, which costs more than it gains. */
export const withoutWasmInlining: readonly string[] = ['--no-wasm-inlining'];

/** For a process that runs many tests. Both cores are busy, so collecting on several threads only adds work. */
export const fewerCollections: readonly string[] = [
  '--min-semi-space-size=128',
  '--initial-old-space-size=1536',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];

/** For the same processes: glibc keeps freed memory instead of asking the system for it again. Other C libraries ignore it. */
export const keepFreedMemory: Readonly<Record<string, string>> = {
  GLIBC_TUNABLES:
    'glibc.malloc.hugetlb=1:glibc.malloc.mmap_threshold=268435456:glibc.malloc.trim_threshold=1073741824',
};
