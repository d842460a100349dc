/** Where a kind of call keeps its internal notes. */
export interface NoteStore {
  readonly table: string;
  readonly ownerColumn: string;
  /** Of a note's journal entries and corrections. */
  readonly subject: string;
}

/** For every kind of call but the label's. */
export const sharedNotes: NoteStore = {
  table: 'intake.note',
  ownerColumn: 'application_id',
  subject: 'intake/note',
};

export interface Note {
  readonly id: string;
  readonly said: string;
  readonly at: Date;
  /** Null once the person is erased. */
  readonly by: string | null;
}

export type NoteText = Pick<Note, 'said'>;

/** An application, for somebody who may read and write its notes. */
export interface NotedApplication {
  /** `sharedNotes` unless said. */
  readonly store?: NoteStore;
  /** A UUID. */
  readonly id: string;
  readonly title: string;
  /** The list's path, then the row's key. It is also the application's own page, unless `page` is given. */
  readonly path: string;
  readonly page?: string;
}

export const noteMax = 5000;

export function notesPath({ path }: NotedApplication): string {
  return `${path}/notes`;
}

export function pageOf({ path, page = path }: NotedApplication): string {
  return page;
}
