import { testBackup } from './backup-checks.ts';
import { testUpgrade } from './upgrade-checks.ts';

testUpgrade('7153cd828-example');
testBackup('7153cd828-example', 'embedded');
