import { identifierDigits, isSiren, isSiret } from '#kit/base/siren.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import type { Juror } from '../model/jury.rules.ts';

/** The optional fields `organisation` and `siren`, which also takes a SIRET. */
export function readEmployer(read: FormReader<string>): Pick<Juror, 'organisation' | 'siren'> {
  const digits = identifierDigits(read.optional('text', 'siren') ?? '');
  if (read.has('siren') && !isSiren(digits) && !isSiret(digits)) read.object('siren', 'SIREN_INVALID');
  return { organisation: read.optional('text', 'organisation'), siren: digits.slice(0, 9) || null };
}
