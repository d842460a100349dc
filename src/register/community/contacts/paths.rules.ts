export const personsPath = '/territoire/personnes';
export const peopleImportPath = `${personsPath}/import`;
export const refusalsImportPath = `${personsPath}/refus`;
export const addressQuestionsPath = '/territoire/adresses-a-verifier';
export const mailStatusPath = '/territoire/contacts/selection/envois';

/** The card of the person behind a contact, a membership or a registration. */
export function personPath(rowId: string): string {
  return `${personsPath}/${rowId}`;
}
