import { cohortPages } from '#champions/cohorts/public-pages.ts';
import { deliberationPages } from '#council/deliberations/public-pages.ts';
import { sittingPages } from '#council/sittings/public-pages.ts';
import { eventPages } from '#events/agenda/public-pages.ts';
import { figurePages } from '#evidence/figures/public-pages.ts';
import { fundingPages } from '#funding/overview/public-pages.ts';
import { journalPages } from '#journal/public-pages.ts';
import { juryPages } from '#jury/public-pages.ts';
import type { PublicPages } from '#kit/context/public-pages.ts';
import { labelPages } from '#label/overview/public-pages.ts';
import { networkPages } from '#network/national/public-pages.ts';
import { openDataPages } from '#opendata/public-pages.ts';
import { competitionPages } from '#outreach/competitions/public-pages.ts';
import { missionPages } from '#outreach/missions/public-pages.ts';
import { peoplePages } from '#people/public-pages.ts';
import { credentialPages } from '#proof/credentials/public-pages.ts';
import { directoryPages } from '#register/directory/directory/public-pages.ts';
import { profilePages } from '#register/directory/profile/public-pages.ts';
import { savedViewPages } from '#register/team-table/saved-views/public-pages.ts';
import { reportPages } from '#reports/reading/public-pages.ts';
import { resultPages } from '#results/territory/public-pages.ts';
import { sirenePages } from '#sirene/directory/public-pages.ts';
import { guidePages } from '#site/guides/public-pages.ts';
import { sitePages } from '#site/pages/public-pages.ts';
import { postPages } from '#site/posts/public-pages.ts';

/** Every feature's declaration. Pages read them as `site.publicPages`. */
export const publicPages: readonly PublicPages[] = [
  { notIndexed: ['/en-direct', '/parcours', '/traitements/:id'] },
  journalPages,
  peoplePages,
  sirenePages,
  figurePages,
  profilePages,
  directoryPages,
  savedViewPages,
  deliberationPages,
  sittingPages,
  cohortPages,
  eventPages,
  juryPages,
  labelPages,
  fundingPages,
  missionPages,
  competitionPages,
  reportPages,
  credentialPages,
  networkPages,
  openDataPages,
  postPages,
  sitePages,
  guidePages,
  resultPages,
];
