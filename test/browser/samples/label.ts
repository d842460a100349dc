export const labelSamples: Readonly<Record<string, string | null>> = {};
