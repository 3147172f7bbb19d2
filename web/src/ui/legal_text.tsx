import './legal.css';

/** An empty line separates paragraphs, and a line that starts with "# " is a heading. The rest is plain text. */
export function LegalText({ text, language }: { text: string; language: string }) {
  const blocks = text
    .split(/^(# .+)$|\n\s*\n/m)
    .map((block) => block?.trim())
    .filter(Boolean);
  return (
    <div className="legal-text" lang={language} dir="auto">
      {blocks.map((block, index) =>
        block.startsWith('# ') ? <h2 key={index}>{block.slice(2)}</h2> : <p key={index}>{block}</p>,
      )}
    </div>
  );
}
