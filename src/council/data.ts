import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { agendaData } from './agenda/data.ts';
import { assembliesData } from './assemblies/data.ts';
import { attendanceData } from './attendance/data.ts';
import { convocationsData } from './convocations/data.ts';
import { correctionsData } from './corrections/data.ts';
import { debateData } from './debate/data.ts';
import { deliberationsData } from './deliberations/data.ts';
import { memberImportData } from './member-import/data.ts';
import { membersData } from './members/data.ts';
import { minutesData } from './minutes/data.ts';
import { nominationsData } from './nominations/data.ts';
import { pastVotesData } from './past-votes/data.ts';
import { publicationData } from './publication/data.ts';
import { rehearsalData } from './rehearsal/data.ts';
import { sittingsData } from './sittings/data.ts';
import { videoData } from './video/data.ts';
import { votesData } from './votes/data.ts';

export const councilData: readonly DataDeclaration[] = [
  assembliesData,
  membersData,
  memberImportData,
  sittingsData,
  videoData,
  attendanceData,
  debateData,
  nominationsData,
  votesData,
  agendaData,
  convocationsData,
  deliberationsData,
  pastVotesData,
  minutesData,
  publicationData,
  correctionsData,
  rehearsalData,
];
