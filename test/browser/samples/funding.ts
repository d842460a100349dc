export const fundingSamples: Readonly<Record<string, string | null>> = {};
