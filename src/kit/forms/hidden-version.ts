// A record with its own version number sends it in a hidden field, and its action compares it. A refused form is drawn with the
// latest number, so the person must be told of a change even when the action stopped at a mistyped field before comparing.
import type { Form } from '../http/form.ts';
import type { FormSpec } from './form-spec.ts';

/** `callVersion` is that of the call that an application answers. */
const versionNames = ['version', 'seen', 'read', 'callVersion'];

/** A review has a version for each of its lines. */
export function isVersionName(name: string): boolean {
  return versionNames.includes(name) || name.startsWith('version-');
}

/** Whether this refusal tells the person that the record changed. */
export function isConflictCode(code: string): boolean {
  return code !== 'NOTHING_CHANGED' && /(^|_)(CHANGED|MEANWHILE|STALE)(_|$)/.test(code);
}

/** Whether the form would come back with another version than the one sent, and none of these refusals says so. */
export function hasUnreportedChange(
  { hidden = {}, questions = [] }: FormSpec,
  posted: Form,
  codes: readonly string[],
): boolean {
  // A button alone holds no entry that could replace a change. With `SAVED_ONLY`, the new version is the person's own.
  if (questions.length === 0 || codes.includes('SAVED_ONLY') || codes.some(isConflictCode)) return false;
  return Object.keys(hidden)
    .filter(isVersionName)
    .some((name) => name in posted.values && posted.text(name) !== hidden[name]);
}
