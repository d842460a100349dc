import type { DataDeclaration } from '#kit/context/data-declaration.ts';
import { agreementsData } from './agreements/data.ts';
import { amendmentsData } from './amendments/data.ts';
import { awardsData } from './awards/data.ts';
import { callsData } from './calls/data.ts';
import { certificatesData } from './certificates/data.ts';
import { committeeData } from './committee/data.ts';
import { deMinimisData } from './de-minimis/data.ts';
import { decisionsData } from './decisions/data.ts';
import { envelopesData } from './envelopes/data.ts';
import { exchangesData } from './exchanges/data.ts';
import { factsData } from './facts/data.ts';
import { inKindData } from './in-kind/data.ts';
import { ledgerData } from './ledger/data.ts';
import { modelData } from './model/data.ts';
import { overviewData } from './overview/data.ts';
import { pastData } from './past/data.ts';
import { paymentsData } from './payments/data.ts';
import { recoveriesData } from './recoveries/data.ts';
import { refusalWithdrawalsData } from './refusal-withdrawals/data.ts';
import { startupsData } from './startups/data.ts';

export const fundingData: readonly DataDeclaration[] = [
  modelData,
  ledgerData,
  callsData,
  committeeData,
  envelopesData,
  paymentsData,
  agreementsData,
  deMinimisData,
  amendmentsData,
  recoveriesData,
  refusalWithdrawalsData,
  awardsData,
  startupsData,
  certificatesData,
  exchangesData,
  decisionsData,
  pastData,
  inKindData,
  factsData,
  overviewData,
];
