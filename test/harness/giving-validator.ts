import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import formats from 'ajv-formats';
import { readJsonSchema } from './schemas.ts';

let validateGiving: ValidateFunction | undefined;

/** What a 360Giving file breaks in the official package schema. */
export function givingFaults(schema: string, file: Buffer): string[] {
  // The schemas have keywords of their own, and name draft 2020-12 by an http address that Ajv does not know.
  validateGiving ??= formats
    .default(new Ajv2020({ allErrors: true, strict: false, validateSchema: false }))
    .addSchema(
      readJsonSchema<object>('360giving/360-giving-schema.json'),
      'https://raw.githubusercontent.com/ThreeSixtyGiving/standard/1.4.2/schema/360-giving-schema.json',
    )
    .compile(readJsonSchema<object>(schema));
  validateGiving(JSON.parse(file.toString()));
  return (validateGiving.errors ?? []).map((one) => `${one.instancePath} ${one.message}`);
}
