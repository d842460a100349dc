export const registerSamples: Readonly<Record<string, string | null>> = {};
