import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { assignmentData } from './assignment/data.ts';
import { auditsData } from './audits/data.ts';
import { auditMeasureData } from './audits/measure.data.ts';
import { callEditorData } from './call-editor/data.ts';
import { campaignData } from './campaign/data.ts';
import { candidaturesData } from './candidatures/data.ts';
import { committeeData } from './committee/data.ts';
import { conflictsData } from './conflicts/data.ts';
import { councilNoteData } from './council-note/data.ts';
import { decisionsData } from './decisions/data.ts';
import { dossierData } from './dossier/data.ts';
import { wordImportData } from './dossier/word/data.ts';
import { writingData } from './dossier/writing/data.ts';
import { downloadsData } from './downloads/data.ts';
import { draftingData } from './drafting/data.ts';
import { examinationData } from './examination/data.ts';
import { externalData } from './external/data.ts';
import { filingData } from './filing/data.ts';
import { followUpData } from './follow-up/data.ts';
import { dossierImportData } from './import/data.ts';
import { juryData } from './jury/data.ts';
import { lettersData } from './letters/data.ts';
import { openingData } from './opening/data.ts';
import { overviewData } from './overview/data.ts';
import { pastData } from './past/data.ts';
import { scoringData } from './scoring/data.ts';
import { siteVisitsData } from './site-visits/data.ts';
import { teamData } from './team/data.ts';
import { territoriesData } from './territories/data.ts';

export const labelData: readonly DataDeclaration[] = [
  callEditorData,
  candidaturesData,
  lettersData,
  dossierData,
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
  followUpData,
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
