import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { callEditorData } from './call/call-editor/data.ts';
import { campaignData } from './candidature/campaign/data.ts';
import { candidaturesData } from './candidature/candidatures/data.ts';
import { councilNoteData } from './candidature/council-note/data.ts';
import { dossierData } from './candidature/dossier/data.ts';
import { wordImportData } from './candidature/dossier/word/data.ts';
import { writingData } from './candidature/dossier/writing/data.ts';
import { downloadsData } from './candidature/downloads/data.ts';
import { draftingData } from './candidature/drafting/data.ts';
import { filingData } from './candidature/filing/data.ts';
import { lettersData } from './candidature/letters/data.ts';
import { openingData } from './candidature/opening/data.ts';
import { planData } from './candidature/plan/data.ts';
import { planImportData } from './candidature/plan/spreadsheet/data.ts';
import { planTeamData } from './candidature/plan/team/data.ts';
import { teamData } from './candidature/team/data.ts';
import { territoriesData } from './candidature/territories/data.ts';
import { externalData } from './elsewhere/external/data.ts';
import { dossierImportData } from './elsewhere/import/data.ts';
import { pastData } from './elsewhere/past/data.ts';
import { assignmentData } from './examination/assignment/data.ts';
import { committeeData } from './examination/committee/data.ts';
import { conflictsData } from './examination/conflicts/data.ts';
import { decisionsData } from './examination/decisions/data.ts';
import { examinationData } from './examination/examination/data.ts';
import { juryData } from './examination/jury/data.ts';
import { scoringData } from './examination/scoring/data.ts';
import { siteVisitsData } from './examination/site-visits/data.ts';
import { auditsData } from './held/audits/data.ts';
import { auditMeasureData } from './held/audits/measure.data.ts';
import { followUpData } from './held/follow-up/data.ts';
import { projectData } from './held/project/data.ts';
import { overviewData } from './overview/data.ts';

export const labelData: readonly DataDeclaration[] = [
  callEditorData,
  candidaturesData,
  lettersData,
  dossierData,
  planData,
  planImportData,
  filingData,
  downloadsData,
  openingData,
  councilNoteData,
  teamData,
  examinationData,
  juryData,
  siteVisitsData,
  conflictsData,
  assignmentData,
  scoringData,
  committeeData,
  decisionsData,
  planTeamData,
  followUpData,
  projectData,
  externalData,
  writingData,
  wordImportData,
  draftingData,
  campaignData,
  dossierImportData,
  auditsData,
  pastData,
  territoriesData,
  overviewData,
  auditMeasureData,
];
