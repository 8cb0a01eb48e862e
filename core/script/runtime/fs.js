const { stdout, stderr } = require("./process");

function refuse() {
  throw host.unsupported('Scripts have no files. Log with console.error, and keep data on the disk of require("netsplit")');
}

/** @param {unknown} fd @param {string} text */
function writeSync(fd, text) {
  if (fd !== 1 && fd !== 2) refuse();
  (fd === 1 ? stdout : stderr).write(text);
  return text.length;
}

const refused = ["readSync", "readFileSync", "openSync", "createWriteStream", "readFile", "writeFile", "appendFile"];
module.exports = { writeSync, writeFileSync: writeSync, appendFileSync: writeSync, ...Object.fromEntries(refused.map((name) => [name, refuse])) };
