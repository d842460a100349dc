export const councilSamples: Readonly<Record<string, string | null>> = {};
