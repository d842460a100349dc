export const peopleSamples: Readonly<Record<string, string | null>> = { '/mon-compte/adresse/:token': null };
