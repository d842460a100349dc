export const siteSamples: Readonly<Record<string, string | null>> = {
  // The example has no logo, and is already set up.
  '/logos/:hash': null,
  '/installation/:token': null,
  '/actualites/:slug/modifier': '/actualites/le-totem-ouvre/modifier',
  '/actualites/:slug/depublier': '/actualites/le-totem-ouvre/depublier',
  '/actualites/:slug/republier': '/actualites/le-totem-ouvre/republier',
  '/actualites/:slug/images': '/actualites/le-totem-ouvre/images',
  // The example's posts have no image.
  '/actualites/:slug/images/:id': null,
  '/actualites/:slug/images/:id/retrait': null,
  // The example's team has added no page.
  '/pages/:slug': null,
  '/pages/:slug/images/:id': null,
  '/recherche': '/recherche?q=grenoble',
  '/oembed': null,
  // A job's address lasts for minutes: src/kit/jobs/jobs.story.test.ts reads its pages.
  '/traitements/:id': null,
  '/robots.txt': null,
  '/.well-known/security.txt': null,
  '/site/dossier-technique.pdf': null,
  '/site/traitements.pdf': null,
  '/site/traitements.docx': null,
  '/sitemap.xml': null,
  '/apercu.png': null,
  '/territoire/pages/:page': '/territoire/pages/accueil',
  '/territoire/pages/:page/en-tete': '/territoire/pages/accueil/en-tete',
  '/territoire/pages/:page/ajouter/:kind': '/territoire/pages/accueil/ajouter/text',
  '/territoire/pages/:page/sections/:section': '/territoire/pages/accueil/sections/complete',
  '/territoire/pages/:page/sections/:section/retrait': '/territoire/pages/accueil/sections/complete/retrait',
  '/territoire/pages/:page/images/:section': '/territoire/pages/accueil/images/partners',
  // The example's pages have no image.
  '/territoire/pages/:page/images/:section/:image': null,
  '/images/:hash': null,
  '/site/pages/:page': '/site/pages/programme',
  // The same screens as a territory's.
  '/site/pages/:page/en-tete': null,
  '/site/pages/:page/images/:section': null,
  '/site/pages/:page/images/:section/:image': null,
  '/site/pages/:page/ajouter/:kind': null,
  '/site/pages/:page/sections/:section': null,
  '/site/pages/:page/sections/:section/retrait': null,
};
