import type { Lang } from '#kit/base/i18n.ts';
import type { CommitmentStanding } from '../../model/commitment-standing.rules.ts';
import { standingNames, standingTones } from './messages.ts';

export function commitmentStandingName(standing: CommitmentStanding, lang: Lang): string {
  return standingNames[standing][lang];
}

export function commitmentTone(standing: CommitmentStanding): string {
  return standingTones[standing];
}
