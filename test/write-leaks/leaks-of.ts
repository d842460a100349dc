import { instanceWideRoles, sharedReferences } from './exceptions.ts';
import type { Attempt, Probe } from './probe.ts';

/** One line for each stranger who changed what is not theirs, or crashed the screen. */
export function leaksOf({ route, attempts }: Probe): string[] {
  return attempts.flatMap((attempt) => {
    const fault = faultOf(route, attempt);
    return fault ? `${attempt.who} at ${attempt.path} (${attempt.status}) ${fault}` : [];
  });
}

function faultOf(route: string, { who, status, wrote, altered, shares, own }: Attempt): string | null {
  if (status >= 500) return 'made the screen fail';
  if (wrote.length === 0) return null;
  if (who === 'nobody' || who === 'colleague') return `wrote ${wrote}`;
  if (instanceWideRoles[who]?.test(route)) return null;
  if (altered.length > 0) return `altered ${altered}`;
  const attached = shares.filter((column) => !sharedReferences.has(column));
  if (attached.length > 0) return `added to the owner's record through ${attached}`;
  return own ? null : `wrote rows that are not marked as theirs in ${wrote}`;
}
