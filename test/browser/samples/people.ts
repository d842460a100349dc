export const peopleSamples: Readonly<Record<string, string | null>> = {};
