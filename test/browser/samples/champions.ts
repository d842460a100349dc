import { exampleId } from '#kit/base/ids.ts';

const rules = `/champions/selections/${exampleId('champions/rules')}`;
const cohort = '/champions/cohortes/champions-2026-entreprises-fictives';
const company = `${rules}/entreprises/cryptorelle-fictive`;

export const championsSamples: Readonly<Record<string, string | null>> = {
  '/champions/cohortes.json': null,
  '/champions/cohortes.csv': null,
  '/champions/cohortes/:slug': cohort,
  '/champions/cohortes/:slug/verification': `${cohort}/verification`,
  '/champions/cohortes/:slug/retrait': `${cohort}/retrait`,
  '/champions/cohortes/:slug/annonce': `${cohort}/annonce`,
  '/champions/cohortes/:slug/entreprises/:company/champion.png': null,
  '/actualites/nouvelle/:cohort': '/actualites/nouvelle/champions-2026-entreprises-fictives',
  '/territoire/acteurs/selection/champions': '/territoire/acteurs/selection/champions?selection=page',
  '/territoire/acteurs/selection/mission': '/territoire/acteurs/selection/mission?selection=page',
  '/territoire/pages-a-completer': '/territoire/pages-a-completer?entreprises=minalogic+cryptorelle-fictive',
  '/champions/editions/:edition': '/champions/editions/2019-next40-120',
  '/champions/selections/editions/:edition': '/champions/selections/editions/2023-next40-120',
  '/champions/programme/editions/:edition': '/champions/programme/editions/2023-next40-120',
  '/champions/selections/:id': rules,
  '/champions/selections/:id/decision': `${rules}/decision?selection=page`,
  '/champions/selections/:id/simulation': `${rules}/simulation?places-track-5=1`,
  '/champions/selections/:id/modification': `${rules}/modification`,
  '/champions/selections/:id/eligibilite': `${rules}/eligibilite`,
  '/champions/selections/:id/voies/nouvelle': `${rules}/voies/nouvelle`,
  '/champions/selections/:id/voies/:track': `${rules}/voies/track-5`,
  '/champions/selections/:id/publication': `${rules}/publication`,
  '/champions/selections/:id/entreprises/:slug': company,
  '/champions/selections/:id/entreprises/:slug/appreciation': `${company}/appreciation`,
  '/champions/selections/:id/siren/:siren': null,
  '/champions/objectifs/:id/retrait': `/champions/objectifs/${exampleId('champions/goal')}/retrait`,
  '/acteurs/:slug/correction/:token/selection': null,
};
