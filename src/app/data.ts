import { championsData } from '#champions/data.ts';
import { councilData } from '#council/data.ts';
import { eventsData } from '#events/data.ts';
import { evidenceData } from '#evidence/data.ts';
import { fundingData } from '#funding/data.ts';
import { intakeData } from '#intake/data.ts';
import { journalData } from '#journal/data.ts';
import { juryData } from '#jury/data.ts';
import { meetingRecord } from '#jury/meetings/file.page.ts';
import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { installationData } from '#kit/context/installation.data.ts';
import { labelData } from '#label/data.ts';
import { networkData } from '#network/data.ts';
import { outreachData } from '#outreach/data.ts';
import { peopleData } from '#people/data.ts';
import { proofData } from '#proof/data.ts';
import { registerData } from '#register/data.ts';
import { reportsData } from '#reports/data.ts';
import { sireneData } from '#sirene/data.ts';
import { siteData } from '#site/data.ts';
import { juryCallKinds, otherMeetingKinds } from './jury-kinds.ts';

/** Every feature's declaration, lowest module first. Code reads them as `ctx.data`. */
export const dataDeclarations: readonly DataDeclaration[] = [
  installationData,
  journalData,
  ...peopleData,
  ...evidenceData,
  ...sireneData,
  ...registerData,
  ...councilData,
  ...championsData,
  ...eventsData,
  ...intakeData,
  ...juryData,
  { tables: {}, documents: [meetingRecord(juryCallKinds, otherMeetingKinds)] },
  ...labelData,
  ...fundingData,
  ...outreachData,
  ...reportsData,
  ...proofData,
  ...networkData,
  ...siteData,
];
