// npm runs this before packing: the package ships what its migrations define, which `totem verify` compares the database with.
import { loadExpected } from '../src/journal/definitions.queries.ts';

await loadExpected();
