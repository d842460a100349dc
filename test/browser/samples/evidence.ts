export const evidenceSamples: Readonly<Record<string, string | null>> = {};
