export const siteSamples: Readonly<Record<string, string | null>> = {};
