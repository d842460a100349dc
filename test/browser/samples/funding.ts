export const fundingSamples: Readonly<Record<string, string | null>> = {
  '/financements/faits/:slug/ajout': '/financements/faits/ticket/ajout',
  '/financements/faits/:slug/modification': '/financements/faits/ticket/modification',
};
