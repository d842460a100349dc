import { type Cents, sumCents } from '#kit/base/money.ts';
import { type Application, type Award, type DeMinimisRegime, isAward } from './application.rules.ts';
import { awardTotals } from './application-state.rules.ts';
import type { Instrument } from './call.rules.ts';
import { balancesAfter } from './entry.rules.ts';
import { recoveriesNow } from './recovery.rules.ts';

/** Aid granted from that day on is declared (regulation (EU) 2023/2831, art. 6; décret 2025-1361). */
const registerOpens = '2026-01-01';

export function isForRegister(application: Application): application is Award {
  return (
    isAward(application) && application.deMinimisCents !== null && application.decision.day >= registerOpens
  );
}

/**
 * The aid that the beneficiary gave back: any repayment of a grant, and what a recovery brought in of another instrument.
 * A loan's instalments do not reduce the aid, and neither does a write-off.
 */
export function aidRepaid(application: Application): Cents {
  return application.instrument === 'grant'
    ? balancesAfter(application.entries).repaid
    : sumCents(recoveriesNow(application).map((one) => one.received));
}

/** At face value: the award, less what was released or repaid. */
export function aidAmount(award: Application): Cents {
  return awardTotals(award).committed - aidRepaid(award);
}

/** It is de minimis aid, or would be once awarded. */
export function isCounted({ deMinimisCents, decision }: Application): boolean {
  return deMinimisCents !== null && (!decision || decision.outcome === 'awarded');
}

export function regimeOf({ deMinimisBasis }: Application): DeMinimisRegime {
  return deMinimisBasis?.regime ?? 'general';
}

/** The regime that a main activity suggests, from its NACE class. Groups 01.6 and 01.7 are services to farms, and hunting. */
export function regimeOfActivity(nace: string): DeMinimisRegime {
  if (/^01\.[1-5]/.test(nace)) return 'farming';
  return /^03\.[12]/.test(nace) ? 'fishing' : 'general';
}

/** A grant counts whole, and so does a stake. */
export function hasGrantEquivalent(instrument: Instrument): boolean {
  return instrument === 'loan' || instrument === 'recoverable_advance' || instrument === 'guarantee';
}

/**
 * The gross grant equivalent of this much of the application's aid (regulation (EU) 2023/2831, art. 3 and 4), in proportion to the one that
 * the manager recorded and rounded up. Null without one: the face value then counts.
 */
export function grantEquivalent(
  { instrument, deMinimisBasis: basis }: Application,
  cents: Cents,
): Cents | null {
  if (basis?.instrument !== instrument || basis.faceCents === null || basis.equivalentCents === null)
    return null;
  const face = BigInt(basis.faceCents);
  return (cents * BigInt(basis.equivalentCents) + face - 1n) / face;
}

/** How much of the ceiling this much of its aid uses. */
export function countedAid(application: Application, cents: Cents): Cents {
  return grantEquivalent(application, cents) ?? cents;
}

/** The amount that is awarded, or else proposed, or else asked for. */
export function faceValue(application: Application): Cents {
  return isAward(application)
    ? aidAmount(application)
    : (application.proposal?.cents ?? application.askedCents);
}

/**
 * The granting body numbers each aid in the register (décret 2025-1361, art. 4). No part can change once the aid is granted,
 * and the database keeps the last one unique.
 */
export function suppliedAidNumber({ call, decision, serial }: Award): string {
  const siren = call.envelope.funder.siret.slice(0, 9);
  return `DM-${siren}-${decision.day.slice(0, 4)}-${String(serial).padStart(6, '0')}`;
}

/** Such a number belongs to the aid that Totem gave it to, or will. */
export function looksSupplied(number: string): boolean {
  return /^DM-\d{9}-\d{4}-\d{6,}$/i.test(number);
}
