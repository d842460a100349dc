// The register's shipped fields, as the API gives and takes them.
import { type ApiFields, apiFields } from '#kit/api/fields.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { declareFields, type FieldDeclaration, type RecordField } from '#kit/fields/record.ts';
import { actorFields } from '#register/actors/model/actor-fields.rules.ts';
import { type ShippedKey, shippedFields } from '#register/actors/model/shipped-fields.rules.ts';

export type ActorValues = Readonly<Record<ShippedKey, CellValue>>;

function declarationOf(key: ShippedKey): FieldDeclaration {
  const { vocabulary = {}, property = key, column: _column, long: _long, ...options } = shippedFields[key];
  const declaration = { ...options, public: true, names: { api: property } };
  // A territory adds its own sectors, so their codes are not an enum.
  if (key === 'domains') return { ...declaration, type: 'text' };
  return { ...declaration, choices: vocabulary, apiItemsMax: 100 };
}

const fields: Readonly<Record<string, RecordField<CellValue>>> = declareFields(
  Object.fromEntries(actorFields.map((key) => [key, declarationOf(key)])),
);

export const actorApi: ApiFields<ActorValues> = apiFields(fields, 'everybody');
