import type { Said } from '#kit/base/i18n.ts';
import type { Hearing, QuorumSeen } from '../../model/advice.rules.ts';

/** Where the dossier stands on the agenda of a sitting, as the council tells it. */
export interface AgendaPlace {
  /** `scheduled`, `under_discussion`, `voting`, `voted`, `noted`, `withdrawn`, `postponed`… */
  readonly state: string;
  readonly sitting: { readonly state: string };
  readonly quorum: (QuorumSeen & { readonly reached: 'reached' | 'not_reached' }) | null;
}

export interface DeliberationRead {
  readonly outcome: string;
  readonly wording: Said;
}

/**
 * What became of the dossier before the committee. An item put off after its quorum was found missing, or left on the agenda of
 * a sitting closed for want of it, says so with the count (J9.3, JRY-19).
 */
export function hearingOf(place: AgendaPlace | null, deliberation: DeliberationRead | null): Hearing {
  if (place === null || place.sitting.state === 'cancelled') return { kind: 'not_on_agenda' };
  if (deliberation !== null && (place.state === 'voted' || place.state === 'noted')) {
    const { outcome, wording } = deliberation;
    if (outcome === 'noted') return { kind: 'consensus', wording };
    return { kind: 'voted', carried: outcome === 'adopted' ? 'yes' : 'no', wording };
  }
  if (place.state === 'withdrawn') return { kind: 'withdrawn' };
  const over = place.state === 'postponed' || place.sitting.state === 'closed';
  if (!over) return { kind: 'to_come' };
  if (place.quorum?.reached !== 'not_reached') return { kind: 'postponed' };
  const { required, present } = place.quorum;
  return { kind: 'no_quorum', quorum: { required, present } };
}

/** May this dossier be put on another sitting? Not while one is to hear it, nor once the committee has deliberated. */
export function mayBePlaced(hearing: Hearing): boolean {
  return !['to_come', 'voted', 'consensus'].includes(hearing.kind);
}
