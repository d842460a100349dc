export const registerSamples: Readonly<Record<string, string | null>> = {
  '/acteurs/:slug/modifier': '/acteurs/minalogic/modifier',
  '/acteurs/:slug/archiver': '/acteurs/minalogic/archiver',
};
