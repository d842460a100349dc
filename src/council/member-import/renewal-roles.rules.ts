import { plainWords } from '#kit/base/text.ts';
import type { ProfileName } from '../law/profile.rules.ts';

const ordinals =
  `premier deuxieme troisieme quatrieme cinquieme sixieme septieme huitieme neuvieme dixieme onzieme
  douzieme treizieme quatorzieme quinzieme seizieme`.split(/\s+/);
const president =
  /^(president( ?e)?|chair)( du conseil( \w+)?| de l (epci|association)| de la (metropole|communaute).*)?$/;

/**
 * The rank that each row's function gives: 0 for the president, from 1 for vice-presidents, null for the others.
 * Vice-presidents without a number take the free ranks in the order of the file.
 */
export function ranksOf(roles: readonly string[], profile: ProfileName): (number | null)[] {
  // In a grouping of communes, « maire » is an office held elsewhere.
  const isCommune = profile.startsWith('commune');
  const stated = roles.map(plainWords).map((role) => {
    if (president.test(role) || (isCommune && /^(maire|mayor)$/.test(role))) return 0;
    const isDeputy =
      /\bvice (president|chair)|\bvp\b/.test(role) || (isCommune && /\badjoint|deputy mayor/.test(role));
    if (!isDeputy || /(president|presidente) (de la commission|du groupe|de groupe)/.test(role)) return null;
    const spelt = ordinals.findIndex((word) => role.startsWith(word)) + 1;
    return Number(/\d{1,2}/.exec(role)?.[0]) || spelt || 'next';
  });
  let next = 0;
  return stated.map((rank) => {
    if (rank !== 'next') return rank;
    do next += 1;
    while (stated.includes(next));
    return next;
  });
}
