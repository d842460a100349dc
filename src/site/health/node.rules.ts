// From https://github.com/nodejs/Release and https://nodejs.org/en/blog/vulnerability. Update it at each release of Totem.

/** The day of the last advisory that `lines` takes into account. */
export const nodeAdvisoriesUpTo = '2026-11-11';

const lines = [{ major: 26, patched: '26.13.1', endsOn: '2029-04-30' }] as const;

export interface NodeFault {
  readonly kind: 'nodeEnded' | 'nodeUnpatched';
  /** The oldest version that would do. */
  readonly wanted: string;
}

/** Null too for a version newer than any known here. */
export function nodeFault(version: string, today: string): NodeFault | null {
  const major = Number.parseInt(version, 10);
  const newest = Math.max(...lines.map((one) => one.major));
  if (major > newest) return null;
  const line = lines.find((one) => one.major >= major && one.endsOn >= today);
  if (line?.major !== major) return { kind: 'nodeEnded', wanted: line?.patched ?? String(newest + 1) };
  const isOlder = version.localeCompare(line.patched, 'en', { numeric: true }) < 0;
  return isOlder ? { kind: 'nodeUnpatched', wanted: line.patched } : null;
}

const listValidMs = 30 * 86_400_000;

/** Past this age, a version that the list accepts may have known flaws. */
export function isNodeListOld(today: string): boolean {
  return Date.parse(today) - Date.parse(nodeAdvisoriesUpTo) > listValidMs;
}
