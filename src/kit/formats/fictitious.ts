// An invented person or organisation is stored with a mark in its name, so that every export has it.
export const fictitiousMark = /\s*\((?:entreprise )?(?:fictif|fictive|fictitious)\)/i;

export function isFictitiousName(name: string): boolean {
  return fictitiousMark.test(name);
}

export function withoutFictitiousMark(name: string): string {
  return name.replace(fictitiousMark, '');
}

export function areAllFictitious(names: readonly string[]): boolean {
  return names.length > 0 && names.every(isFictitiousName);
}
